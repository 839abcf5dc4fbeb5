<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.omerta</groupId>
    <artifactId>omerta</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>protocol-v2</artifactId>
  <name>Omerta protocol v2</name>
  <description>The ledger, statement gossip and money supply that nodes run.</description>

  <properties>
    <module.name>io.omerta.protocol.v2</module.name>
    <tests.compilers>${tests.both-compilers}</tests.compilers>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-language</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-fixtures</id>
            <goals><goal>test-jar</goal></goals>
            <!-- Other modules ask for it even in the launcher's build, which compiles no tests. -->
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Mutants of the books, see ../docs/mutants.md: ./mvnw -pl protocol/v2 -Pmutants test-compile pitest:mutationCoverage -->
      <id>mutants</id>
      <properties>
        <!-- MoneyLock is tried apart, with a process for each mutant. -->
        <mutants.classes>~io\.omerta\.protocol\.money\.(?!MoneyLock$)[A-Z].*</mutants.classes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.22.1</version>
            <dependencies>
              <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>1.2.3</version></dependency>
            </dependencies>
            <configuration>
              <targetClasses>${mutants.classes}</targetClasses>
              <targetTests>~io\.omerta\.protocol\.money\.[A-Z]\w*Test</targetTests>
              <outputFormats>HTML,XML</outputFormats>
              <mutationThreshold>95</mutationThreshold>
              <timeoutConstant>2000</timeoutConstant>
              <timeoutFactor>3</timeoutFactor>
              <jvmArgs>-XX:+UseSerialGC,-XX:TieredStopAtLevel=1,-Xmx400m</jvmArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
