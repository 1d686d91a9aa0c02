# Needs a JDK, and h2-2.4.240.jar from Maven Central in this folder.
setup: javac Store.java
write: java -XX:TieredStopAtLevel=1 -cp h2-2.4.240.jar:. Store write
read: java -XX:TieredStopAtLevel=1 -cp h2-2.4.240.jar:. Store read
valueBytes: 5000
