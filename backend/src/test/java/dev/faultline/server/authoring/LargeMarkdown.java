package dev.faultline.server.authoring;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;

/// Lessons that consist of one Markdown construct, repeated or enlarged to a given size.
final class LargeMarkdown {

  /// The text for a number of characters, by the name of the construct.
  private static final Map<String, IntFunction<String>> CONSTRUCTS = new LinkedHashMap<>();

  private static final String QUIZ = ":::quiz q\nWhich?\n\n";
  private static final String RIGHT = "- [x] Right\n  > Yes.\n";
  private static final String PANEL = ":::sandbox engine=remote preset=calm\n\n";

  static {
    addBlocks();
    addInlines();
    addDirectives();
    addFrontMatterAndProducts();
  }

  private static void addBlocks() {
    add("words", "", "word ", "");
    add("Chinese lines", "", "字\n", "");
    add("one word", "", "a", "");
    add("paragraphs", "", "a\n\n", "");
    add("blank lines", "a", "\n", "b");
    add("spaces", "a", " ", "b");
    add("hard breaks", "", "a  \n", "");
    add("glossary terms", "", "Paxos quorum idempotent ", "");
    add("equal headings", "", "## a\n", "");
    add("numbered headings", "[TOC]\n\n", "## h@\n", "");
    add("heading ids", "", "## a {#a}\n", "");
    add("long heading", "[TOC]\n\n## ", "a ", "\n");
    add("underlined headings", "", "a\n-\n", "");
    add("contents", "## a\n\n", "[TOC]\n\n", "");
    add("rules", "", "***\n", "");
    add("list", "", "- a\n", "");
    add("loose list", "", "1. a\n\n", "");
    add("task list", "", "- [x] a\n", "");
    add("nested lists", "", "- ", "a");
    add("many nested lists", "", "- ".repeat(100) + "a\n", "");
    add("definitions", "", "a\n: b\n\n", "");
    add("definitions of one term", "a\n", ": b\n", "");
    add("terms", "", "a\n", ": b\n");
    add("quotation", "", "> a\n", "");
    add("nested quotations", "", ">", "a");
    add("lazy quotation", ">".repeat(200), "a\n", "");
    add("alerts", "", "> [!NOTE]\n> a\n\n", "");
    add("admonitions", "", "!!! note \"a b\"\n    a\n\n", "");
    add("table", "|a|b|\n|-|-|\n", "|x|y|\n", "");
    add("tables", "", "|a|\n|-|\n\n", "");
    add("sparse table", "|a".repeat(500) + "|\n" + "|-".repeat(500) + "|\n", "|x\n", "");
    add(
        "empty cells",
        "|a".repeat(500) + "|\n" + "|:-:".repeat(500) + "|\n",
        "|".repeat(501) + "\n",
        "");
    add("long row", "|a|\n|-|\n", "|x", "");
    add("rows without a head", "", "|x|y|\n", "");
    add("code blocks", "", "```\na\n```\n", "");
    add("Java", "```java\n", "int a = \"b\"; /* c\n", "```\n");
    add("indented code", "", "    a\n", "");
  }

  private static void addInlines() {
    add("code spans", "", "`a` ", "");
    add("backticks", "a ", "` `` ``` ", "");
    add("emphasis", "", "*a* **b** ", "");
    add("open emphasis", "", "*a _b ", "");
    add("closed emphasis", "", "a* b_ ", "");
    add("asterisks", "a", "*", "");
    add("strikethrough", "", "~~a ==b ", "");
    add("formulas", "", "$a$ ", "");
    add("dollars", "", "$a ", "");
    add("formula blocks", "", "$$\na\n$$\n", "");
    add("diagrams", "", "```mermaid\na\n```\n", "");
    add("links", "", "[a](https://a.org) ", "");
    add("bare links", "", "www.a.org a@b.org ", "");
    add("links to a lesson", "", "[a](lesson:paxos#nowhere) ", "");
    add("links to a heading", "## a\n\n", "[a](#b@) ", "");
    add("headings and links", "", "## h@\n[a](#h@) [b](#b@)\n", "");
    add("open brackets", "", "[", "");
    add("open links", "", "[a](", "");
    add("closed brackets", "", "a] ", "");
    add("undefined links", "", "[a][b@] ", "");
    add("link definitions", "", "[a@]: https://a.org\n", "");
    add("wikilinks", "", "[[a]] ", "");
    add("images", "", "![a](b@.png) ", "");
    add("footnotes", "", "a[^n@]\n\n[^n@]: b\n\n", "");
    add("one footnote", "[^a]: b\n\n", "a[^a] ", "");
    add("unused footnotes", "", "[^n@]: b\n\n", "");
    add("entities", "", "&amp; &a \\* ", "");
    add("HTML", "", "<b>a</b>", "");
    add("open HTML", "", "<b>", "");
    add("unknown HTML", "", "a <x> ", "");
    add("angle brackets", "", "a <b ", "");
    add("HTML blocks", "", "<div>\n\n", "");
    add("HTML attributes", "<a ", "title=a ", ">");
    add("misnested HTML", "<b><i><u><s><q><em>".repeat(8), "<p>a</p>", "");
    add("details", "", "<details>\n\n:::protocols\n\n", "");
    add("comments", "", "<!-- a --> %%b%% ", "");
    add("open comments", "", "a <!-- ", "");
    add("comments and code", "", "`<!--` <!-- `a` -->\n\n", "");
    add("template tags", "", "{% a {{ b ", "");
    add("full-width marks", "", "＃ a ［b］（c）\n\n", "");
  }

  private static void addDirectives() {
    add("asides", "", ":::note *a*\nb\n:::\n", "");
    add("answers", ":::try\n", ":::answer\na\n:::\n", ":::\n");
    add("unknown directives", "", ":::a@\n\n", "");
    add("directive arguments", ":::sandbox ", "a@=b ", "\n");
    add("quizzes", "", ":::quiz q@\nWhich?\n\n- [x] a\n  > b\n- [ ] c\n  > d\n:::\n", "");
    add(
        "review questions",
        "",
        ":::quiz q@ review=a\nWhich?\n\n- [x] a\n  > b\n- [ ] c\n  > d\n:::\n",
        "");
    add("options", QUIZ + RIGHT, "- [ ] o@\n  > No.\n", ":::\n");
    add("ordering", QUIZ, "1. o@\n", ":::\n");
    add("panels", "", PANEL, "");
    add("comparisons", "", ":::protocols\n\n", "");
    add("races", "", ":::race trace=scan\n\n", "");
    add("epidemics", "", ":::epidemic preset=once\n\n", "");
    add("exhibits", "", ":::exhibit orders preset=lease\n\n", "");
    add("consoles", "", ":::sql preset=lost-update\n\n", "");
    add("authorization servers", "", ":::oauth2\n\n", "");
    add("exercises", "", ":::exercise a@\n\n", "");
    add("figures", "", ":::figure a.svg \"b\"\n\n", "");
    add("runs", "", ":::trace t@ \"a\"\nrun: engine=remote preset=calm\n:::\n", "");
    add("actions", ":::trace t \"a\"\nrun: engine=remote preset=calm\n", "do: 7 drop.7\n", ":::\n");
    add(
        "experiments",
        PANEL,
        ":::experiment e@\nHow many?\n\n- [x] a\n  > b\n- [ ] c\n\nexpects: 1 × execute\n:::\n",
        "");
  }

  private static void addFrontMatterAndProducts() {
    add("title", "---\ntitle: ", "a ", "\n---\na");
    add("summary", "---\nsummary: ", "a ", "\n---\na");
    add("prerequisites", "---\nafter:\n", "- a@\n", "---\na");
    add("sources", "---\nsources:\n", "- a\n", "---\na");
    add("unknown keys", "---\n", "k@: a\n", "---\na");
    add("repeated keys", "---\n", "title: a\n", "---\na");
    add("YAML mistakes", "---\n", "k@: a: b\n", "---\na");
    CONSTRUCTS.put(
        "wide table", size -> "|a".repeat(size / 4) + "|\n" + "|-".repeat(size / 4 - 1) + "|-|\n");
    CONSTRUCTS.put(
        "uses of a long link",
        size -> "[a]: https://a.org/" + "a".repeat(size / 2) + "\n\n" + "[a] ".repeat(size / 8));
    CONSTRUCTS.put(
        "uses of a long image",
        size -> "[a]: a.png \"" + "a".repeat(size / 2) + "\"\n\n" + "![a] ".repeat(size / 10));
    CONSTRUCTS.put(
        "reopened link",
        size ->
            "<div><a href=\"https://a.org/"
                + "a".repeat(size / 2)
                + "\"><b title="
                + "a".repeat(size / 4)
                + ">"
                + "<p>a</p>".repeat(size / 32));
  }

  private LargeMarkdown() {}

  static Set<String> constructs() {
    return CONSTRUCTS.keySet();
  }

  /// @param size in bytes, roughly
  static String text(String construct, int size) {
    return Objects.requireNonNull(CONSTRUCTS.get(construct), construct).apply(size);
  }

  /// @param unit is repeated, with its number in place of each `@` that no letter follows
  private static void add(String name, String before, String unit, String after) {
    CONSTRUCTS.put(
        name,
        size -> {
          StringBuilder text = new StringBuilder(before);
          int budget = size - after.length();
          int bytesPerCharacter = StandardCharsets.US_ASCII.newEncoder().canEncode(unit) ? 1 : 3;
          for (int i = 0; text.length() * bytesPerCharacter < budget; i++) {
            text.append(unit.replaceAll("@(?![a-z])", String.valueOf(i)));
          }
          return text + after;
        });
  }
}
