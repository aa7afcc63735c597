package dev.faultline.engine.network.api;

import dev.faultline.api.Payload;

/// A request for the address of a name.
///
/// @param id chosen by the sender, from 0 to 65535, and repeated in the response. Clients can use
///   the same ID for different names
/// @param name in lower case and without a final dot, such as `www.shop.example`
public record DnsQuery(int id, String name) implements Payload {}
