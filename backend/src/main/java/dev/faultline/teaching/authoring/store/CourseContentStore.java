package dev.faultline.teaching.authoring.store;

import dev.faultline.content.model.ContentNamespace;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.teaching.course.CourseCopiedEvent;
import dev.faultline.teaching.course.CourseMember;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Stores each course's own content as two [ContentTree]s: the draft, which instructors edit, and
/// the published one, which learners see. A [ContentNamespace] names one of the two. Every change
/// locks the course's row.
@Service
public final class CourseContentStore {

  private final CourseContentTable table;
  private final TransactionOperations transactions;
  private final CourseFileTable files;
  private final CourseVersionTable versions;

  /// The course of a namespace, and the hash of its present tree.
  public record ContentHead(UUID course, String hash) {}

  CourseContentStore(
      CourseContentTable table,
      TransactionOperations transactions,
      CourseFileTable files,
      CourseVersionTable versions) {
    this.table = table;
    this.transactions = transactions;
    this.files = files;
    this.versions = versions;
  }

  /// One lookup in an index; empty if no course has written anything under `namespace`.
  public Optional<ContentHead> head(ContentNamespace namespace) {
    return table.head(namespace);
  }

  public ContentTree tree(ContentNamespace namespace) {
    return table.tree(namespace);
  }

  public ContentTree draft(UUID course) {
    return tree(ContentNamespace.draft(course));
  }

  public ContentTree published(UUID course) {
    return tree(ContentNamespace.published(course));
  }

  /// Whether the course has ever published, even if its latest publication has no files.
  public boolean hasPublished(UUID course) {
    return !published(course).files().isEmpty()
        || versions.of(course).stream().anyMatch(CourseVersionTable.ContentVersion::isPublished);
  }

  /// The files of a version, which is named by its number, or is `draft` or `published`.
  public ContentTree version(UUID course, String version) {
    if (version.matches("[0-9]{1,9}")) {
      return versions
          .tree(course, Integer.parseInt(version))
          .orElseThrow(RequestRefusedException::notFound);
    }
    return switch (version) {
      case "draft" -> draft(course);
      case "published" -> published(course);
      default ->
          throw RequestRefusedException.choice(
              "version", version, List.of("draft", "published", "1", "2", "…"));
    };
  }

  /// Changes the draft of `author`'s course, or leaves it as it was if anything is thrown.
  ///
  /// @return the result of `change`
  public <T> T edit(CourseMember author, Function<DraftFolder, T> change) {
    UUID course = author.course();
    return Objects.requireNonNull(
        transactions.execute(_ -> {
          ContentTree before = table.lock(course);
          DraftFolder folder = new DraftFolder(course, before, files);
          T result = change.apply(folder);
          ContentTree after = folder.tree();
          ContentLimits.check(after);
          if (folder.needsBackup() && !before.equals(after) && !before.files().isEmpty()) {
            versions.add(author, before, /* isPublished= */ false);
          }
          table.setDraft(course, after);
          files.purge(course, after);
          return result;
        }));
  }

  /// Publishes the draft if its hash is `checked`.
  ///
  /// @param onPublished runs in the same transaction, unless that tree is published already
  /// @throws RequestRefusedException with 409 if the draft has changed
  public void publish(CourseMember author, String checked, Runnable onPublished) {
    UUID course = author.course();
    transactions.executeWithoutResult(_ -> {
      ContentTree draft = table.lock(course);
      if (!draft.hash().equals(checked)) {
        throw RequestRefusedException.of(HttpStatus.CONFLICT, "content-unchecked");
      }
      if (!draft.equals(published(course))) {
        versions.add(author, draft, /* isPublished= */ true);
        table.setPublished(course, draft);
        onPublished.run();
      }
    });
  }

  /// Gives the copy of a course the same draft and publication, without the history.
  @EventListener
  void copy(CourseCopiedEvent event) {
    UUID course = event.owner().course();
    ContentTree draft = table.lock(event.original());
    ContentTree published = published(event.original());
    // Locking creates the new course's row.
    var _ = table.lock(course);
    files.copy(event.original(), course, draft.hashes());
    files.copy(event.original(), course, published.hashes());
    table.setDraft(course, draft);
    table.setPublished(course, published);
    if (!published.files().isEmpty()) {
      versions.add(event.owner(), published, /* isPublished= */ true);
    }
  }
}
