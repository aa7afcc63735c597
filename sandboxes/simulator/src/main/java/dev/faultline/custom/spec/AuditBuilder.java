package dev.faultline.custom.spec;

import dev.faultline.api.Payload;

/// The operations of a [closing audit][ExerciseBuilder#audit]. Each must be declared with
/// [Workload#send] first, and must have a reply.
public interface AuditBuilder {
  /// Adds a read of a key that the scenarios use. Call it for every such key.
  AuditBuilder read(Payload read);

  /// Adds a cold key, which no other operation may write. It is created on all replicas, changed or
  /// deleted at most once while some are away, and then only read.
  AuditBuilder coldKey(Payload create, Payload change, Payload read);

  /// Adds a reconfiguration, such as moving a shard. In some runs, the first caller of `operator`
  /// requests `forth` and `back` in turn. A run uses at most one such pair.
  AuditBuilder reconfiguration(Workload operator, Payload forth, Payload back);

  /// Sets the events that each fuzzing session adds for this audit: from 1,000 to 200,000, and
  /// 25,000 by default.
  AuditBuilder events(int count);
}
