<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger</groupId>
        <artifactId>outrigger</artifactId>
        <version>${revision}</version>
    </parent>

    <artifactId>outrigger-examples</artifactId>
    <packaging>pom</packaging>

    <name>Outrigger Examples</name>
    <description>Real nodes that carry the sidecar, and what it is measured with</description>

    <modules>
        <module>testing/support</module>
        <module>minimal</module>
        <module>kv-node</module>
        <module>testing/guards</module>
        <module>raft-kv</module>
        <module>log-store</module>
        <module>benchmarks</module>
    </modules>

    <profiles>
        <!-- Needs about 40 libraries for its tests. In a profile, since exec:java resolves the test dependencies of all modules: otherwise the
             quick start would download them. -->
        <profile>
            <id>conformance</id>
            <modules>
                <module>testing/openapi-check</module>
            </modules>
        </profile>
        <!-- In a profile for the same reason: the models of Kubernetes and Envoy. -->
        <profile>
            <id>deploy</id>
            <modules>
                <module>deploy</module>
            </modules>
        </profile>
        <!-- In a profile for the same reason: a driver of browsers. -->
        <profile>
            <id>browser</id>
            <modules>
                <module>testing/browser</module>
            </modules>
            <build>
                <plugins>
                    <!-- Its tests start nodes with the test classes of the examples. -->
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-jar-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>test-jar</id>
                                <goals>
                                    <goal>test-jar</goal>
                                </goals>
                                <configuration>
                                    <skipIfEmpty>true</skipIfEmpty>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- In a profile for the same reason: whole databases. -->
        <profile>
            <id>hosts</id>
            <modules>
                <module>hosts</module>
            </modules>
        </profile>
        <!-- The hosts have no parent, and so no formatter and no Checkstyle of their own. -->
        <profile>
            <id>strict</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>com.diffplug.spotless</groupId>
                        <artifactId>spotless-maven-plugin</artifactId>
                        <configuration>
                            <java>
                                <includes>
                                    <include>src/*/java/**/*.java</include>
                                    <include>hosts/*/src/**/*.java</include>
                                </includes>
                            </java>
                        </configuration>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-checkstyle-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>hosts</id>
                                <phase>verify</phase>
                                <goals>
                                    <goal>check</goal>
                                </goals>
                                <inherited>false</inherited>
                                <configuration>
                                    <sourceDirectories>
                                        <sourceDirectory>${project.basedir}/hosts</sourceDirectory>
                                    </sourceDirectories>
                                    <includes>*/src/**/*.java</includes>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>

    <properties>
        <maven.javadoc.skip>true</maven.javadoc.skip>
    </properties>
</project>
