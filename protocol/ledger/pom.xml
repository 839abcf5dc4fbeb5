<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.omerta</groupId>
    <artifactId>omerta</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>protocol-ledger</artifactId>
  <name>Omerta ledger</name>
  <description>The ledger as a function of signed history, the member list and trust limits.</description>

  <properties>
    <module.name>io.omerta.protocol.ledger</module.name>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-language</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
