package dev.faultline.engine.web.access;

import static dev.faultline.engine.web.world.WebStateModel.excerpt;

import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.Invoice;
import dev.faultline.engine.web.api.RolePermission;
import dev.faultline.engine.web.world.WebStateModel;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Topology;
import dev.faultline.sim.Topology.Boundary;
import dev.faultline.sim.Topology.Kind;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceFormatter.Changes;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The users' roles and permissions, and the invoices that they request.
final class AccessStateModel implements WebStateModel {

  private static final int MAX_CHARACTERS = 16;

  private final List<String> nodes;
  private RbacSnapshot model;
  private String dacReaders = "alice";

  AccessStateModel(Trace trace) {
    nodes = trace.nodes();
    model = new RbacSnapshot(nodes.contains("models") ? AccessScenarios.EXAMPLE : List.of());
  }

  @Override
  public Topology topology() {
    return Topology.EMPTY
        .tier("you", "alice", "bob", "mallory")
        .tier("shop", "models", "invoices")
        .kind(Kind.PERSON, "you", "alice", "bob")
        .kind(Kind.ATTACKER, "mallory")
        .group(Boundary.TRUST, Sentence.of("group.access"), "shop", "models", "invoices");
  }

  @Override
  public void responded(Exchange exchange, Changes changes) {
    HttpRequest request = exchange.request();
    String user = InvoiceRequest.user(request);
    changes.cell(exchange.client(), "cell.access-user", excerpt(user, MAX_CHARACTERS));
    if (nodes.get(exchange.server()).equals("models")) {
      if (exchange.isSuccess() && exchange.response().explanation().equals("dac-share")) {
        dacReaders = "alice, mallory";
      }
      changes.widget(Sentence.of("widget.access-rules"), rules());
      return;
    }
    changes.widget(exchange.server(), Sentence.of("widget.access-invoices"), invoices(request));
    if (exchange.server() == AccessScenarios.SHOP) {
      if (exchange.isSuccess() && InvoiceServer.isChange(request)) {
        model = model.with(request.url().path(), request.method().equals("PUT"));
      }
      changes.widget(Sentence.of("widget.access-roles"), roles(user));
    }
  }

  private Widget rules() {
    return new Widget.Table(
        List.of(),
        List.of(
            List.of(Item.box("DAC"), Item.text(Sentence.of("access.dac", dacReaders))),
            List.of(Item.box("MAC"), Item.text("@access.mac")),
            List.of(Item.box("ABAC"), Item.text("@access.abac"))));
  }

  private static Widget invoices(HttpRequest request) {
    Optional<Invoice> requested = InvoiceRequest.parse(request).map(InvoiceRequest::invoice);
    return new Widget.Slots(
        InvoiceRequest.INVOICES.stream()
            .map(it ->
                Item.of(it.id(), requested.equals(Optional.of(it)) ? Style.HIGHLIGHTED : Style.BOX)
                    .withNotes(it.owner(), it.tenant()))
            .toList(),
        0);
  }

  private Widget roles(String requester) {
    List<List<Item>> rows = new ArrayList<>();
    for (String user : RbacSnapshot.USERS) {
      rows.add(
          List.of(
              Item.of(user, user.equals(requester) ? Style.HIGHLIGHTED : Style.TEXT)
                  .withNotes(model.tenantOf(user)),
              Item.text(String.join(", ", model.rolesOf(user))),
              Item.text(String.join(", ", permissions(user)))));
    }
    return new Widget.Table(
        List.of(
            Item.text("@access.user"),
            Item.text("@access.roles"),
            Item.text("@access.permissions")),
        rows);
  }

  /// Includes the inherited permissions. A strategy may have accepted a cycle of roles.
  private Set<String> permissions(String user) {
    List<String> roles = new ArrayList<>(model.rolesOf(user));
    Set<String> permissions = new TreeSet<>();
    for (int i = 0; i < roles.size(); i++) {
      model.juniorsOf(roles.get(i)).stream().filter(it -> !roles.contains(it)).forEach(roles::add);
      for (RolePermission permission : model.permissionsOf(roles.get(i))) {
        permissions.add(permission.action() + (permission.ownOnly() ? "-own" : ""));
      }
    }
    return permissions;
  }
}
