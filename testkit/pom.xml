<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.lograft</groupId>
    <artifactId>lograft-parent</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>lograft-testkit</artifactId>
  <name>Lograft :: testkit</name>
  <description>Ports, processes and process clusters for tests and benchmarks. It is not shipped.</description>

  <!-- The tests of the server's modules use this one, so it must not depend on them. -->
  <dependencies>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <!-- Issues the certificates. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
  </dependencies>
</project>
