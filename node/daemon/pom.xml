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

  <artifactId>node-daemon</artifactId>
  <name>Omerta live node</name>
  <description>The live node: storage, VMs, renting and batch jobs, without the simulator.</description>

  <properties>
    <module.name>io.omerta.node.daemon</module.name>
    <tests.forks>3</tests.forks>
    <errorprone.exempt.tests>Bottleneck|JournalBytes|KilledNodeTest|NamesTest|RestoredProcessTest|SessionLoad</errorprone.exempt.tests>
  </properties>

  <dependencies>
    <dependency><groupId>io.omerta</groupId><artifactId>omerta-http</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>omerta-mesh</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>node-importer</artifactId></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>com.github.mwiede</groupId><artifactId>jsch</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>3.7.1</version></dependency>
    <dependency><groupId>com.github.oshi</groupId><artifactId>oshi-core</artifactId><version>7.9.2</version></dependency>
    <dependency><groupId>net.fornwall</groupId><artifactId>jelf</artifactId><version>0.12.0</version></dependency>
    <!-- UPnP: XML that is not well-formed, and HTTP on a connection of its own. -->
    <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId><version>1.24.1</version></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>5.5.1</version></dependency>
    <!-- Archives of container images and batch jobs. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.6.0-3</version></dependency>
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>1.13</version></dependency>
    <!-- Apache 2.0. BoringSSL, for the signatures of statements. -->
    <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><version>2.9.0</version></dependency>
    <!-- Apache 2.0. The history of protocol v3 on disk. -->
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>11.14.0</version></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>omerta-mesh</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.omerta</groupId><artifactId>protocol-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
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
</project>
