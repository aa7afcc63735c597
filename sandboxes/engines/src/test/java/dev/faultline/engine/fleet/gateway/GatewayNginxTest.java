package dev.faultline.engine.fleet.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Runs the gateway lesson's configuration in nginx, on Unix sockets in a temporary folder.
/// `-Dnginx=EXECUTABLE` enables it.
@Tag("full")
@EnabledIfSystemProperty(named = "nginx", matches = ".+")
class GatewayNginxTest {

  private static final Path LESSON =
      Path.of("../../content/lessons/7-resilience/02-gateway/lesson.en.md");
  private static final Pattern SNIPPET = Pattern.compile("```nginx\n(.*?)```", Pattern.DOTALL);

  /// A backend responds with its name, the path and any identity header that it receives.
  private static final String CONFIG =
      """
      daemon off; master_process off; pid nginx.pid; error_log stderr notice;
      events {}
      http {
        access_log off;
        client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp;
        uwsgi_temp_path tmp; scgi_temp_path tmp;
        upstream books { server unix:FOLDER/b1; }
        upstream reviews { server unix:FOLDER/b2; }
        server { listen unix:FOLDER/b1; return 200 "b1:$request_uri$http_x_auth_tenant"; }
        server { listen unix:FOLDER/b2; return 200 "b2:$request_uri$http_x_auth_tenant"; }
        SNIPPET
      }
      """;

  @Test
  void nginxRoutesFiltersAndLimitsAsTheLessonSays(@TempDir Path folder) throws Exception {
    Process nginx = start(folder);
    try (BufferedReader log = nginx.errorReader()) {
      // nginx logs this after it has opened its sockets.
      assertThat(log.readLine()).contains("event method");

      for (List<String> row : GatewayReferenceTest.pathTable()) {
        assertThat(get(folder, row.getFirst())).as(row.getFirst()).isEqualTo(row.getLast());
      }
      String result = "";
      for (int sent = 0; sent < 1_000 && !result.equals("429"); sent++) {
        result = get(folder, "/books/7");
      }
      assertThat(result).isEqualTo("429");
    } finally {
      nginx.destroy();
      nginx.waitFor();
    }
  }

  private static Process start(Path folder) throws IOException {
    Matcher snippet = SNIPPET.matcher(Files.readString(LESSON));
    assertThat(snippet.find()).isTrue();
    assertThat(snippet.group(1)).contains("listen 8080;");
    String server = snippet.group(1).replace("listen 8080;", "listen unix:FOLDER/gateway;");
    Files.writeString(
        folder.resolve("nginx.conf"),
        CONFIG.replace("SNIPPET", server).replace("FOLDER", folder.toString()));
    return new ProcessBuilder(
            System.getProperty("nginx"),
            "-p",
            folder.toString(),
            "-c",
            "nginx.conf",
            "-e",
            "stderr")
        .start();
  }

  /// The body of a 200 response, or else the status. Each request has a forged identity header.
  private static String get(Path folder, String path) throws IOException {
    try (SocketChannel channel =
        SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("gateway")))) {
      channel.write(UTF_8.encode("GET " + path + " HTTP/1.0\r\nx-auth-tenant: c9\r\n\r\n"));
      String response = new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
      String status = response.split(" ", 3)[1];
      return status.equals("200") ? response.split("\r\n\r\n", 2)[1] : status;
    }
  }
}
