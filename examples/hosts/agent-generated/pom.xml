<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger.hosts</groupId>
        <artifactId>outrigger-hosts</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>outrigger-host-agent-generated</artifactId>

    <name>Outrigger Hosts: generated MBeans with the agent</name>
    <description>Compares the agent with jmx_exporter, for generated MBeans and rules</description>

    <dependencies>
        <dependency>
            <groupId>dev.outrigger.hosts</groupId>
            <artifactId>outrigger-host-agent-check</artifactId>
            <version>${revision}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
