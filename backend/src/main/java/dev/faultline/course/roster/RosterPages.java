package dev.faultline.course.roster;

import dev.faultline.course.CourseAccess;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.visitor.Requester;
import dev.faultline.web.FormPageResponder;
import dev.faultline.web.RequestRefusedException;
import java.util.Map;
import java.util.UUID;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.multipart.Part;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The list of a course's members, with the roster upload.
@RestController
final class RosterPages {

  private static final String MEMBERS = "/{language:zh|en}/courses/{course}/members";
  private static final String TEMPLATE = "course/members";

  private final CourseAccess access;
  private final CourseMemberTable members;
  private final RosterService roster;
  private final FormPageResponder pages;

  RosterPages(
      CourseAccess access,
      CourseMemberTable members,
      RosterService roster,
      FormPageResponder pages) {
    this.access = access;
    this.members = members;
    this.roster = roster;
    this.pages = pages;
  }

  @GetMapping(MEMBERS)
  ResponseEntity<byte[]> list(
      @PathVariable UUID course, Requester requester, ServerWebExchange exchange) {
    return pages.show(TEMPLATE, model(access.instructor(course, requester)), exchange);
  }

  @PostMapping(MEMBERS)
  ResponseEntity<byte[]> upload(
      @PathVariable UUID course, Requester requester, ServerWebExchange exchange) {
    CourseAccess.Membership teacher = access.instructor(course, requester);
    try {
      RosterService.RosterImport result = roster.importFile(teacher.member(), file(exchange));
      Map<String, Object> model = model(teacher);
      model.put("imported", result);
      return pages.show(TEMPLATE, model, exchange);
    } catch (RequestRefusedException e) {
      return pages.refuse(TEMPLATE, model(teacher), e, exchange);
    }
  }

  private Map<String, Object> model(CourseAccess.Membership teacher) {
    return teacher.model(Map.of("members", members.of(teacher.course().id())));
  }

  private static byte[] file(ServerWebExchange exchange) {
    return exchange
        .getMultipartData()
        .mapNotNull(parts -> parts.getFirst("file"))
        .map(Part::content)
        .flatMap(DataBufferUtils::join)
        .map(buffer -> {
          byte[] bytes = new byte[buffer.readableByteCount()];
          buffer.read(bytes);
          DataBufferUtils.release(buffer);
          return bytes;
        })
        .blockOptional()
        .orElse(new byte[0]);
  }
}
