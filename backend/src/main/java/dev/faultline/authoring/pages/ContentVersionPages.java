package dev.faultline.authoring.pages;

import dev.faultline.authoring.edit.CourseArchive;
import dev.faultline.authoring.store.ContentLimits;
import dev.faultline.authoring.store.ContentTree;
import dev.faultline.authoring.store.CourseContentStore;
import dev.faultline.authoring.store.CourseFileTable;
import dev.faultline.authoring.store.CourseVersionTable;
import dev.faultline.course.CourseAccess;
import dev.faultline.submission.diff.UnifiedDiff;
import dev.faultline.visitor.Requester;
import dev.faultline.web.FormPageResponder;
import dev.faultline.web.RequestRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// Lists, compares, restores and downloads versions. A version is named by its number, or is
/// `draft` or `published`.
@RestController
final class ContentVersionPages {

  private static final int MAX_COMPARED_FILES = 50;

  private final CourseAccess access;
  private final CourseContentStore store;
  private final CourseVersionTable versions;
  private final CourseFileTable files;
  private final FormPageResponder pages;

  /// @param change `added`, `removed` or `changed`
  /// @param lines empty for a file that is not text, and for the files beyond the limit
  record FileChange(String path, String change, List<UnifiedDiff.DiffLine> lines) {}

  ContentVersionPages(
      CourseAccess access,
      CourseContentStore store,
      CourseVersionTable versions,
      CourseFileTable files,
      FormPageResponder pages) {
    this.access = access;
    this.store = store;
    this.versions = versions;
    this.files = files;
    this.pages = pages;
  }

  @GetMapping(ContentUrls.ROUTE + "/versions")
  ResponseEntity<byte[]> list(
      @PathVariable UUID course,
      @RequestParam(defaultValue = "published") String from,
      @RequestParam(defaultValue = "draft") String to,
      Requester requester,
      ServerWebExchange exchange) {
    Map<String, Object> model =
        ContentUrls.of(course, exchange).model(access.instructor(course, requester).course());
    ContentTree before = tree(course, from);
    ContentTree after = tree(course, to);
    List<FileChange> changes = new ArrayList<>();
    for (String path : after.changesFrom(before)) {
      String change =
          before.hashAt(path).isEmpty()
              ? "added"
              : after.hashAt(path).isEmpty() ? "removed" : "changed";
      changes.add(
          new FileChange(
              path,
              change,
              ContentLimits.isText(path)
                      && !path.endsWith(".svg")
                      && changes.size() < MAX_COMPARED_FILES
                  ? UnifiedDiff.of(
                      files.text(course, before.hashAt(path)),
                      files.text(course, after.hashAt(path)))
                  : List.of()));
    }
    model.putAll(
        Map.of("versions", versions.of(course), "from", from, "to", to, "changes", changes));
    return pages.show("authoring/versions", model, exchange);
  }

  @PostMapping(ContentUrls.ROUTE + "/restore")
  ResponseEntity<byte[]> restore(
      @PathVariable UUID course,
      @RequestParam(defaultValue = "") String version,
      Requester requester,
      ServerWebExchange exchange) {
    store.edit(
        access.instructor(course, requester).member(),
        draft -> {
          draft.reset(tree(course, version));
          return version;
        });
    return FormPageResponder.redirect(ContentUrls.of(course, exchange).base());
  }

  @GetMapping(ContentUrls.ROUTE + "/download")
  ResponseEntity<byte[]> download(
      @PathVariable UUID course,
      @RequestParam(defaultValue = "draft") String version,
      Requester requester) {
    access.instructor(course, requester);
    byte[] zip = CourseArchive.write(course, tree(course, version), files);
    return ResponseEntity.ok()
        .contentType(MediaType.parseMediaType("application/zip"))
        .cacheControl(CacheControl.noStore())
        .header(
            HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"lessons-" + version + ".zip\"")
        .body(zip);
  }

  private ContentTree tree(UUID course, String version) {
    if (version.matches("[0-9]{1,9}")) {
      return versions.tree(course, Integer.parseInt(version));
    }
    return switch (version) {
      case "draft" -> store.draft(course);
      case "published" -> store.published(course);
      default ->
          throw RequestRefusedException.choice(
              "version", version, List.of("draft", "published", "1", "2", "…"));
    };
  }
}
