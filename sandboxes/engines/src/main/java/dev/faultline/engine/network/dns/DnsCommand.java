package dev.faultline.engine.network.dns;

import dev.faultline.api.Payload;
import dev.faultline.sim.kit.OperationCodec;

/// The operations of a plan.
sealed interface DnsCommand extends Payload {

  OperationCodec<DnsCommand> CODEC = OperationCodec.of(DnsCommand.class);

  /// Queries the resolver, bypassing the browser's cache.
  record Dig(String name) implements DnsCommand {}

  /// The same with a given ID. Otherwise the IDs count from 1.
  record DigWithId(String name, int id) implements DnsCommand {}

  /// The user opens a link, and waits for the address unless the browser has cached it.
  record Open(String name) implements DnsCommand {}

  /// The browser fills its cache in the background.
  record Prefetch(String name) implements DnsCommand {}

  /// Lets the clock advance in a panel.
  record Wait(int seconds) implements DnsCommand {}

  /// The owner points `name` to 192.0.2.`host`, or deletes it if `host` is 0.
  record Update(String name, int host, int ttlSeconds) implements DnsCommand {}

  /// From now on, delegations and `NXDOMAIN` records have the TTL 0.
  record ZeroTtls() implements DnsCommand {}

  /// Mallory sends a forged response for `name`.
  record Spoof(Mismatch mismatch, String name) implements DnsCommand {}

  /// From now on, Mallory's server adds a record for `name` to its responses.
  record Plant(Planting how, String name) implements DnsCommand {}

  /// The field in which a forged response differs from the real one.
  enum Mismatch {
    ID,
    SERVER,
    NAME
  }

  /// The record that Mallory plants, and its place in the response.
  enum Planting {
    ADDRESS_FIRST,
    ADDRESS_LAST,
    DELEGATION_FIRST,
    DELEGATION_LAST,
    /// Her next response has nothing else. Later ones are as for `DELEGATION_LAST`.
    DELEGATION_ONLY
  }
}
