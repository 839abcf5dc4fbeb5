<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.omerta</groupId>
    <artifactId>omerta</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>reports</artifactId>
  <name>Omerta reports</name>
  <description>Charts, HTML, CSV, JUnit XML and SARIF from the results model of sim-core.</description>

  <properties>
    <module.name>io.omerta.reports</module.name>
    <errorprone.exempt>DecadeAxis|ErrorBarRenderer|Figure|QuantileBoxRenderer</errorprone.exempt>
    <errorprone.exempt.tests>ViewPageTest</errorprone.exempt.tests>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId></dependency>
    <dependency><groupId>org.jfree</groupId><artifactId>jfreechart</artifactId></dependency>
    <dependency><groupId>org.apache.xmlgraphics</groupId><artifactId>batik-svggen</artifactId></dependency>
    <dependency><groupId>org.apache.xmlgraphics</groupId><artifactId>batik-dom</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- MIT. Draws the figures of a report that react; inlined into each page. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId></dependency>
    <dependency><groupId>com.google.javascript</groupId><artifactId>closure-compiler</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
