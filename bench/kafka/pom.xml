<?xml version="1.0" encoding="UTF-8"?>
<!--
  Apache Kafka as its project ships it, to be measured beside Lograft: its own versions of its own libraries. No module of
  the build, and without its parent, so that neither our versions get into Kafka nor Kafka's servers into every build.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.lograft</groupId>
  <artifactId>lograft-bench-kafka</artifactId>
  <version>0.3.0</version>
  <packaging>pom</packaging>
  <name>Lograft :: bench :: kafka</name>
  <description>The libraries of a real Apache Kafka.</description>

  <properties>
    <kafka.version>4.3.1</kafka.version>
    <kafka.directory>lib</kafka.directory>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-tools</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <dependency>
      <!-- Its release has it beside these, for without it a node logs nothing. -->
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-slf4j-impl</artifactId>
      <version>2.25.4</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <outputDirectory>${project.build.directory}/${kafka.directory}</outputDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
