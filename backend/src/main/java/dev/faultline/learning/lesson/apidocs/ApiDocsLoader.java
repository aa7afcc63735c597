package dev.faultline.learning.lesson.apidocs;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.faultline.content.model.CommentTranslations;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.infrastructure.web.PlatformThreads;
import dev.faultline.learning.lesson.apidocs.generator.ApiDocs;
import dev.faultline.learning.lesson.apidocs.generator.ApiReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import tools.jackson.databind.json.JsonMapper;

/// Loads the documentation that the build generated, and generates that of custom exercises.
public final class ApiDocsLoader {

  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final Executor PARSER =
      Executors.newSingleThreadExecutor(PlatformThreads.named("api-parser"));
  private static final Cache<Key, ApiDocs> OF_EXERCISES =
      Caffeine.newBuilder().maximumSize(200).softValues().build();

  private ApiDocsLoader() {}

  /// What the documentation of an exercise is made from. A custom exercise has its `api`, and the
  /// engine [ApiDocs#CUSTOM].
  private record Key(
      String engine, List<SourceFile> api, CommentTranslations comments, Language language) {}

  /// The documentation of `engine`; empty if there is no such engine.
  ///
  /// @param engine of the form `[a-z]+`
  public static Optional<ApiDocs> builtIn(String engine, Language language) {
    String resource = "/static/assets/api/" + ApiDocs.fileName(engine, language);
    try (InputStream file = ApiDocs.class.getResourceAsStream(resource)) {
      return file == null
          ? Optional.empty()
          : Optional.of(JSON.readValue(file.readAllBytes(), ApiDocs.class));
    } catch (IOException e) {
      throw new UncheckedIOException("the documentation " + resource + " cannot be read", e);
    }
  }

  /// The documentation of the exercise's engine, or of its own package `api` and the shared types.
  /// Repeated calls return the same object while it is cached.
  public static ApiDocs of(Exercise exercise, Language language) {
    Key key =
        exercise
            .spec()
            .custom()
            .map(it -> new Key(sharedTypes(it), it.api(), exercise.comments(), language))
            .orElseGet(() ->
                new Key(exercise.spec().engine(), List.of(), CommentTranslations.NONE, language));
    return OF_EXERCISES.get(key, ApiDocsLoader::load);
  }

  /// A service uses no type of ours, so its engine has no documentation.
  private static String sharedTypes(CustomSources sources) {
    return sources.dialect() == Dialect.SPRING ? sources.enginePrefix() : ApiDocs.CUSTOM;
  }

  private static ApiDocs load(Key key) {
    ApiDocs builtIn =
        builtIn(key.engine(), key.language())
            .orElseGet(() -> new ApiDocs(key.engine(), List.of(), List.of()));
    return key.api().isEmpty()
        ? builtIn
        : PlatformThreads.await(CompletableFuture.supplyAsync(() -> parse(key), PARSER))
            .followedBy(builtIn);
  }

  private static ApiDocs parse(Key key) {
    return ApiReader.readUntrusted(
        key.api().stream().map(it -> key.comments().translate(it.text(), key.language())).toList());
  }
}
