<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.lograft</groupId>
    <artifactId>lograft-parent</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>lograft-torture</artifactId>
  <name>Lograft :: torture</name>
  <description>Scenarios of the simulator, real node processes with faults, and the history checker.</description>

  <dependencies>
    <dependency>
      <!-- For the order of the build alone: the scenarios start real nodes from the distribution. -->
      <groupId>io.lograft</groupId>
      <artifactId>lograft-deploy</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-base</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-raft-metadata</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-data-plane</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-feature-tiering</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The release check writes its results file. -->
      <groupId>io.lograft</groupId>
      <artifactId>lograft-bench</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- CanaryTest runs other modules' tests with a canary in place. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-testkit</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
