<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>dev.outrigger</groupId>
        <artifactId>outrigger</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>

    <!-- A program, not a library: no host depends on it. It runs on the class path, so it can use the internal packages of backup. -->
    <artifactId>outrigger-backup-tool</artifactId>

    <name>Outrigger Backup Tool</name>
    <description>Lists, verifies, extracts and restores backups without a node</description>

    <properties>
        <skipPublishing>false</skipPublishing>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <tool.jar>${project.build.directory}/outrigger-backup-tool.jar</tool.jar>
        <licenses.directory>${project.build.outputDirectory}/META-INF/licenses</licenses.directory>

        <picocli.version>4.7.7</picocli.version>
        <progressbar.version>0.10.2</progressbar.version>
        <!-- It never runs: the tool takes the standard texts of licences from its jar. -->
        <license-plugin.version>2.11.1</license-plugin.version>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-backup</artifactId>
            <!-- The tool has no metrics. This library also has a notice that its jars lack, so the build could not collect it. -->
            <exclusions>
                <exclusion><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId></exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>com.exceptionfactory.jagged</groupId>
            <artifactId>jagged-x25519</artifactId>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
            <version>${picocli.version}</version>
        </dependency>
        <!-- For profiles with single sign-on; 0.6 MB. The second one renews the token of an sso-session. -->
        <dependency>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>sso</artifactId>
            <scope>runtime</scope>
            <exclusions>
                <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>ssooidc</artifactId>
            <scope>runtime</scope>
            <exclusions>
                <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
            </exclusions>
        </dependency>
        <!-- For profiles that aws login has set up; 0.6 MB. -->
        <dependency>
            <groupId>software.amazon.awssdk</groupId>
            <artifactId>signin</artifactId>
            <scope>runtime</scope>
            <exclusions>
                <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
            </exclusions>
        </dependency>
        <!-- With a fixed width it asks JLine only for the width of characters, and needs no native code. -->
        <dependency>
            <groupId>me.tongfei</groupId>
            <artifactId>progressbar</artifactId>
            <version>${progressbar.version}</version>
            <exclusions>
                <exclusion><groupId>org.jline</groupId><artifactId>jline-native</artifactId></exclusion>
            </exclusions>
        </dependency>

        <dependency>
            <groupId>dev.outrigger</groupId>
            <artifactId>outrigger-test-support</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <!-- The simulator of operators runs both nodes and the tool, so it shares some fixtures with the tests of the library. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <id>default-testCompile</id>
                        <configuration>
                            <compileSourceRoots>
                                <root>${project.basedir}/src/test/java</root>
                                <root>${project.basedir}/../src/test/java</root>
                            </compileSourceRoots>
                            <testIncludes>
                                <include>**/backup/tool/**/*.java</include>
                                <include>**/backup/RunningBackups.java</include>
                                <include>**/backup/TestRequest.java</include>
                                <include>**/backup/TestSidecar.java</include>
                                <include>**/simulator/Choices.java</include>
                                <include>**/simulator/HistoryReduction.java</include>
                                <include>**/simulator/Violation.java</include>
                            </testIncludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- The licences and notices that the libraries have in their jars, in a directory for each. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>licenses</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>unpack-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <excludeGroupIds>${project.groupId}</excludeGroupIds>
                            <includes>META-INF/*LICENSE*,META-INF/*NOTICE*,LICENSE*,NOTICE*</includes>
                            <fileMappers>
                                <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.FlattenFileMapper"/>
                            </fileMappers>
                            <outputDirectory>${licenses.directory}</outputDirectory>
                            <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                            <stripVersion>true</stripVersion>
                            <stripType>true</stripType>
                            <overWriteReleases>true</overWriteReleases>
                            <silent>true</silent>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- The licences of the libraries that have none in their jars. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <dependencies>
                    <dependency>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>license-maven-plugin</artifactId>
                        <version>${license-plugin.version}</version>
                        <exclusions>
                            <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
                        </exclusions>
                    </dependency>
                </dependencies>
                <executions>
                    <execution>
                        <id>licenses</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <ant antfile="src/build/licenses.xml" inheritRefs="true"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-shade-plugin</artifactId>
                <executions>
                    <execution>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <!-- Beside the module's own jar, which the tests of other modules have on their class path. -->
                            <finalName>${project.artifactId}</finalName>
                            <shadedArtifactAttached>true</shadedArtifactAttached>
                            <shadedClassifierName>executable</shadedClassifierName>
                            <createDependencyReducedPom>false</createDependencyReducedPom>
                            <filters>
                                <filter>
                                    <artifact>*:*</artifact>
                                    <excludes>
                                        <exclude>**/module-info.class</exclude>
                                        <exclude>META-INF/DEPENDENCIES</exclude>
                                        <exclude>META-INF/MANIFEST.MF</exclude>
                                        <!-- Each library has its own below META-INF/licenses. Here, one would hide the others. -->
                                        <exclude>META-INF/*LICENSE*</exclude>
                                        <exclude>META-INF/*NOTICE*</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                            <transformers>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                                    <mainClass>dev.outrigger.backup.tool.BackupTool</mainClass>
                                    <manifestEntries>
                                        <Implementation-Title>${project.name}</Implementation-Title>
                                        <Implementation-Version>${project.version}</Implementation-Version>
                                        <!-- For zstd: newer JDKs warn otherwise. -->
                                        <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                                    </manifestEntries>
                                </transformer>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                                    <resource>META-INF/LICENSE</resource>
                                    <file>${maven.multiModuleProjectDirectory}/LICENSE</file>
                                </transformer>
                            </transformers>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <!-- The jar exists only after the other tests have run, so its test has a name that Surefire leaves out. -->
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <executions>
                    <execution>
                        <id>jar</id>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/*IT.java</include>
                            </includes>
                            <groups>jar</groups>
                            <forkCount>${forkCount}</forkCount>
                            <skipITs>${skipTests}</skipITs>
                            <systemPropertyVariables>
                                <tool.jar>${tool.jar}</tool.jar>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
