<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.lograft</groupId>
    <artifactId>lograft-parent</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>lograft-raft-metadata</artifactId>
  <name>Lograft :: raft-metadata</name>
  <description>Cluster metadata: records, the immutable image, the controller, and the Raft log behind them.</description>

  <dependencies>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-security</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-proto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lograft</groupId>
      <artifactId>lograft-base</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For ports and processes, which need none of its libraries. -->
      <groupId>io.lograft</groupId>
      <artifactId>lograft-testkit</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The metadata log in memory, for the simulations of other modules. -->
            <id>simulated-metadata-log</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
