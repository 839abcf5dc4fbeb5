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
  <artifactId>sim-economics</artifactId>
  <name>Omerta economics</name>
  <description>Trust, money, policy, markets and attacks over many years.</description>

  <properties>
    <module.name>io.omerta.sim.economics</module.name>
    <errorprone.exempt>SlowDegradation</errorprone.exempt>
    <errorprone.exempt.tests>OrderBookTest</errorprone.exempt.tests>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-network</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>sim-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
