<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
@pom-parent@
  <groupId>dev.faultline.exercise</groupId>
  <artifactId>@project@</artifactId>
  <version>1</version>

  <properties>@milestone-property@
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <faultline.libraries>${project.basedir}/repo/dev/faultline</faultline.libraries>
  </properties>

  <repositories>
    <!-- What is in this folder: nothing of Faultline is fetched from anywhere else. -->
    <repository>
      <id>in-this-folder</id>
      <url>file://${project.basedir}/repo</url>
    </repository>
  </repositories>

  <dependencies>
@pom-libraries@    <!-- What a strategy may use. -->
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>@api@</artifactId>
      <version>@apiVersion@</version>
    </dependency>
    <!-- The simulator: for tests alone, as on the server. -->
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>@simulator@</artifactId>
      <version>@simulatorVersion@</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <!-- An editor finds these copies even if a mirror hides the repository in this folder. -->
          <execution>
            <?m2e ignore?>
            <id>copy-faultline-libraries</id>
            <phase>validate</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${settings.localRepository}/dev/faultline</outputDirectory>
              <resources>
                <resource>
                  <directory>${faultline.libraries}</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- JUnit leaves its own lines out; what is left says where the code was. -->
          <trimStackTrace>false</trimStackTrace>@milestone-tests@
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A mirror with <mirrorOf>*</mirrorOf> replaces even the repository in this folder,
         so a build refers to the libraries by path. -->
    <profile>
      <id>libraries-by-path</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.faultline</groupId>
          <artifactId>@api@</artifactId>
          <version>@apiVersion@</version>
          <scope>system</scope>
          <systemPath>${faultline.libraries}/@api@/@apiVersion@/@api@-@apiVersion@.jar</systemPath>
        </dependency>
        <dependency>
          <groupId>dev.faultline</groupId>
          <artifactId>@simulator@</artifactId>
          <version>@simulatorVersion@</version>
          <scope>system</scope>
          <systemPath>${faultline.libraries}/@simulator@/@simulatorVersion@/@simulator@-@simulatorVersion@.jar</systemPath>
        </dependency>
      </dependencies>
    </profile>
    <!-- These turn that profile off in an editor, which gets the API's documentation from a repository. -->
    <profile>
      <id>intellij</id>
      <activation>
        <property>
          <name>idea.maven.embedder.version</name>
        </property>
      </activation>
    </profile>
    <profile>
      <id>eclipse-and-vscode</id>
      <activation>
        <property>
          <name>m2e.version</name>
        </property>
      </activation>
    </profile>
  </profiles>
</project>
