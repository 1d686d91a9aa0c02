<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- For `npm run lint:java`. -->
<module name="Checker">
  <property name="fileExtensions" value="java"/>
  <module name="LineLength"><property name="max" value="125"/></module>
  <module name="FileTabCharacter"/>
  <module name="TreeWalker">
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="NeedBraces"/>
    <module name="OneStatementPerLine"/>
    <module name="EmptyCatchBlock"/>
    <module name="EqualsHashCode"/>
    <module name="FallThrough"/>
    <module name="StringLiteralEquality"/>
    <module name="MissingJavadocMethod"/>
    <module name="MissingJavadocType"><property name="scope" value="protected"/></module>
    <module name="MethodLength"><property name="max" value="25"/></module>
    <module name="CyclomaticComplexity"/>
  </module>
</module>
