package dev.faultline.server.authoring;

import dev.faultline.content.model.ContentNamespace;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.teaching.authoring.edit.LessonLocation;
import dev.faultline.teaching.authoring.edit.LessonOrigin;
import dev.faultline.teaching.authoring.store.CourseContentStore;
import dev.faultline.teaching.authoring.store.DraftFolder;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A course with a Chinese copy of `hello-fault`.
record CopiedLesson(TestAuthor author) {

  static final LessonLocation COPY = new LessonLocation("lessons/my-lessons/my-hello-fault");
  static final String TEXT = COPY.folder() + "/lesson.zh.md";
  static final String TASK = COPY.folder() + "/coffee/exercise.yaml";

  /// @param assigned the exercise of the course's assignment
  static CopiedLesson in(TestServer server, String assigned) {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server, assigned));
    author.post("/lessons", "copy", "hello-fault", "written", "zh");
    return new CopiedLesson(author);
  }

  String id() {
    return qualified("my-hello-fault");
  }

  String qualified(String lesson) {
    return ContentNamespace.published(author.id()).qualify(lesson);
  }

  Browser learner() {
    return author.course().learner().browser();
  }

  /// The copy's page, as the learner gets it.
  String page() {
    return learner().body("/zh/lessons/" + id());
  }

  /// Publishes without the check, which a scripted grader cannot pass.
  void publish() {
    store().publish(instructor(), author.draft().hash(), () -> {});
  }

  /// Makes it a copy from a release in which the file `path` differed as `older` says.
  void copiedWhen(String path, UnaryOperator<String> older) {
    edit(draft -> {
      LessonOrigin origin =
          LessonOrigin.read(LessonOrigin.pathIn(COPY, draft.tree()).orElseThrow(), draft)
              .orElseThrow();
      Map<String, String> texts = new HashMap<>(origin.texts());
      texts.put(path.substring(COPY.folder().length() + 1), older.apply(draft.text(path)));
      new LessonOrigin(origin.lesson(), texts).write(COPY, draft);
      draft.write(path, older.apply(draft.text(path)));
    });
  }

  /// Makes it a copy from a release that did not record the original's text.
  void forgetOrigin() {
    edit(draft -> draft.delete(LessonOrigin.pathIn(COPY, draft.tree()).orElseThrow()));
  }

  private void edit(Consumer<DraftFolder> change) {
    store()
        .edit(
            instructor(),
            draft -> {
              change.accept(draft);
              return draft;
            });
  }

  private CourseContentStore store() {
    return author.server().context().getBean(CourseContentStore.class);
  }

  private CourseMember instructor() {
    return author
        .server()
        .context()
        .getBean(CourseMemberTable.class)
        .withAccount(author.id(), author.course().instructor().account().id())
        .orElseThrow();
  }

  /// Stores a file without reading the content.
  static void write(TestAuthor author, String path, String text) {
    new CopiedLesson(author).edit(draft -> draft.write(path, text));
  }
}
