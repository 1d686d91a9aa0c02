# A store is two commands. They run in this folder, and keep their data in $DATA.
setup: go build -o store store.go
write: ./store write  # reads `ID VALUE` from each line, and prints the id once it is safe
read: ./store read    # prints `ID VALUE` for each id
valueBytes: 5000      # more than a page, so that a write can tear; without it, there are only ids
