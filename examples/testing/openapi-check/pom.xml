<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger</groupId>
        <artifactId>outrigger-examples</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <artifactId>outrigger-example-openapi-check</artifactId>

    <name>Outrigger Example: OpenAPI check</name>
    <description>Holds the OpenAPI document of kv-node against public validators, and its answers against the document</description>

    <dependencies>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-example-kv-node</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Validates the OpenAPI document. -->
        <dependency>
            <groupId>io.swagger.parser.v3</groupId>
            <artifactId>swagger-parser-v3</artifactId>
            <version>${swagger-parser.version}</version>
            <scope>test</scope>
        </dependency>
        <!-- Validates answers against the document. -->
        <dependency>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
            <version>${json-schema-validator.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>
</project>
