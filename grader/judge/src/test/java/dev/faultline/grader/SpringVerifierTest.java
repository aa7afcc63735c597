package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.faultline.grader.compile.CompilePipeline;
import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.shadow.MeteredJdkFixture;
import dev.faultline.grader.verify.JdkAllowList;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Spring's reflection gives a service no way around the allow-list.
class SpringVerifierTest {

  private static final CompilePipeline PIPELINE = new CompilePipeline(MeteredJdkFixture.INDEX);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @Value("#{T(java.lang.Runtime).getRuntime()}") Object run;         | annotation.Value
          @Autowired void set(@Value("#{1}") Object value) {}                | annotation.Value
          @org.springframework.stereotype.Service("#{1}") static class B {}  | Service(value)
          @TransactionalEventListener(condition = "true") void on(Long e) {} | (condition)
          @Scheduled(cron = "${user.home}") void job() {}                    | Scheduled(cron)
          @Autowired @Qualifier("#{1}") JdbcTemplate other;                  | Qualifier(value)
          @jakarta.annotation.Resource(name = "${a}") JdbcTemplate other;    | Resource(name)
          @Scheduled(fixedDelayString = "#{1}") void job() {}                | (fixedDelayString)
          @Autowired org.springframework.context.ApplicationContext all;     | ApplicationContext
          @Autowired javax.sql.DataSource source;                            | DataSource
          record Row(java.io.FileOutputStream file) {}                       | FileOutputStream
          record Row(List<java.io.FileOutputStream> files) {}                | FileOutputStream
          record Row(Class<?> type) {}                                       | Class
          static class Row { void setUrl(java.net.URL url) {} }              | java.net.URL
          static class Box<T> { T t; } static class Row extends Box<java.io.File> {} | java.io.File
          Object a() { return jdbc.queryForObject("", Thread.class); }       | Thread.class
          Object a() { return new BeanPropertyRowMapper<>(JdbcTemplate.class); } | JdbcTemplate.class
          Object a() { return jdbc.getDataSource(); }                        | getDataSource
          Object a() { return jdbc.execute((java.sql.Connection c) -> c); }  | ConnectionCallback
          Object a(StringRedisTemplate r) { return r.getConnectionFactory(); } | getConnectionFactory
          Object a() { return TransactionSynchronizationManager.getResourceMap(); } | getResourceMap
          Object a(java.sql.ResultSet r) throws Exception { return r.unwrap(Long.class); } | unwrap
          Object a() { return new DefaultRedisScript<Long>() {}; }           | may not be extended
          void a() { new Thread(() -> {}).start(); }                         | use an @Async method
          Object a() { return new ReentrantLock().newCondition(); }          | newCondition
          Object a() { return new Random(); }                                | ThreadLocalRandom
          """)
  void isRefusedWithItsLine(String member, String message) throws IOException {
    CompileReply reply = compile(SpringServices.sale(member, "return false;"));

    assertThat(reply)
        .isInstanceOfSatisfying(
            CompileReply.Forbidden.class,
            it ->
                assertThat(it.diagnostics())
                    .anyMatch(found -> found.line() == 2 && found.en().contains(message)));
  }

  @Test
  void engineItselfCannotBeNamed() throws IOException {
    String body = "dev.faultline.engine.spring.run.LibraryWork.end(); return false;";

    assertThat(compile(SpringServices.sale("", body))).isInstanceOf(CompileReply.Invalid.class);
  }

  @Test
  void strategyGetsNoneOfSpring() throws IOException {
    String source =
        "class A implements Runnable { public void run() { new org.springframework.jdbc.core.JdbcTemplate(); } }";

    assertThat(
            PIPELINE.handle(
                new CompileRequest(
                    "A", "java.lang.Runnable", List.of(new CompilerSource("A.java", source)))))
        .isInstanceOf(CompileReply.Invalid.class);
  }

  @Test
  void longSchemaIsRefusedWithItsLimit() throws IOException {
    SourceFile schema = new SourceFile("schema.sql", "-- " + "表".repeat(30_000));

    assertThat(compile(SpringServices.sale("", "return false;"), schema).toString())
        .contains("schema.sql has 30003 characters, and may have 20000");
  }

  @Test
  void everyListedClassExists() {
    assertThat(JdkAllowList.read(JdkAllowList.class, "allowed-spring.txt").classes())
        .allSatisfy(name -> assertThatCode(() -> Class.forName(name)).doesNotThrowAnyException());
  }

  private static CompileReply compile(SourceFile... files) throws IOException {
    return PIPELINE.handle(SpringServices.exercise("rush").compileRequest(List.of(files)));
  }
}
