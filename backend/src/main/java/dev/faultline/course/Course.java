package dev.faultline.course;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.UUID;

/// A class that is taught with this site.
///
/// @param zone in which its dates are entered and shown
/// @param joinCode the secret of the join link
public record Course(UUID id, String title, ZoneId zone, String joinCode) {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm");

  /// Such as `2027-03-01 23:59`, in the course's time zone.
  public String format(Instant time) {
    return TIME.format(time.atZone(zone));
  }

  /// Like [#format], with seconds unless `end` is the end of a minute, as every deadline is.
  public String formatEnd(Instant end) {
    int second = end.atZone(zone).getSecond();
    return format(end)
        + (second == 59 && end.getNano() == 999_999_000 ? "" : ":%02d".formatted(second));
  }
}
