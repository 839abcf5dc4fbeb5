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

  <artifactId>protocol-v3</artifactId>
  <name>Omerta protocol v3</name>
  <description>The ledger as a function of signed history.</description>

  <properties>
    <module.name>io.omerta.protocol.v3</module.name>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-ledger</artifactId></dependency>
  </dependencies>
</project>
