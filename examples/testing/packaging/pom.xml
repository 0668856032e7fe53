<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <!-- The build of a node that knows only the README. It is no module of this project: check.sh and release.sh complete it in another directory. -->
    <groupId>com.example</groupId>
    <artifactId>node</artifactId>
    <!-- Lower than that of every library. Each jar has it in its manifest. -->
    <version>1.0</version>

    <properties>
        <maven.compiler.release>25</maven.compiler.release>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    </properties>

    <!-- the dependencies of the manual -->

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-resources-plugin</artifactId>
                <version>3.5.0</version>
            </plugin>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.7.0</version>
            </plugin>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <version>3.5.1</version>
            </plugin>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>3.11.0</version>
                <executions>
                    <execution>
                        <id>module-path</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-shade-plugin</artifactId>
                <version>3.6.2</version>
                <configuration>
                    <transformers>
                        <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                        <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                            <mainClass>com.example.node.LogStore</mainClass>
                            <manifestEntries>
                                <Implementation-Version>${project.version}</Implementation-Version>
                            </manifestEntries>
                        </transformer>
                    </transformers>
                </configuration>
                <executions>
                    <execution>
                        <id>plain</id>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <outputFile>target/plain.jar</outputFile>
                        </configuration>
                    </execution>
                    <execution>
                        <id>minimized</id>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <outputFile>target/minimized.jar</outputFile>
                            <minimizeJar>true</minimizeJar>
                        </configuration>
                    </execution>
                    <execution>
                        <id>partial</id>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <outputFile>target/partial.jar</outputFile>
                            <artifactSet>
                                <includes>
                                    <include>com.github.luben:zstd-jni</include>
                                </includes>
                            </artifactSet>
                        </configuration>
                    </execution>
                    <execution>
                        <id>relocated</id>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <outputFile>target/relocated.jar</outputFile>
                            <!-- All but zstd-jni, whose native functions have the names of its classes. -->
                            <relocations>
                                <relocation><pattern>com.fasterxml</pattern><shadedPattern>shaded.com.fasterxml</shadedPattern></relocation>
                                <relocation><pattern>dev.outrigger</pattern><shadedPattern>shaded.dev.outrigger</shadedPattern></relocation>
                                <relocation><pattern>io.netty</pattern><shadedPattern>shaded.io.netty</shadedPattern></relocation>
                                <relocation><pattern>io.prometheus</pattern><shadedPattern>shaded.io.prometheus</shadedPattern></relocation>
                                <relocation><pattern>org.apache</pattern><shadedPattern>shaded.org.apache</shadedPattern></relocation>
                                <relocation><pattern>org.slf4j</pattern><shadedPattern>shaded.org.slf4j</shadedPattern></relocation>
                                <relocation><pattern>software.amazon</pattern><shadedPattern>shaded.software.amazon</shadedPattern></relocation>
                            </relocations>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
