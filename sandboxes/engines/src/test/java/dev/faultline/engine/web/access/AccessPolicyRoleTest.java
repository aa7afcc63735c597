package dev.faultline.engine.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.AccessPolicy;
import dev.faultline.engine.web.api.Invoice;
import dev.faultline.engine.web.api.RbacModel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessPolicyRoleTest {

  private record ConstantPolicy(boolean permitsAll, boolean acceptsAll) implements AccessPolicy {
    @Override
    public boolean permits(String user, String action, Invoice invoice, RbacModel model) {
      return permitsAll;
    }

    @Override
    public boolean accepts(RbacModel proposed) {
      return acceptsAll;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "access-roles, true, true, access-denied",
    "access-objects, true, true, access-denied",
    "access-roles, false, true, access-granted",
    "access-hierarchy, false, true, access-granted",
    "access-exclusion, false, true, access-separation",
    "access-cycles, false, true, access-changes",
    "access-exclusion, false, false, access-changes"
  })
  void monitorRejectsAConstantPolicy(
      String family, boolean permits, boolean accepts, String property) {
    new WebRoleRunner("access-policy")
        .assertViolates(family, property, () -> new ConstantPolicy(permits, accepts));
  }

  @Test
  void anExclusionIsAddedAndRemovedInBothDirections() {
    RbacSnapshot added = new RbacSnapshot(List.of()).with("/roles/clerk/excludes/approver", true);
    RbacSnapshot removed = added.with("/roles/approver/excludes/clerk", false);

    assertThat(added.excludedBy("approver")).containsExactly("clerk");
    assertThat(removed.excludedBy("clerk")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/users/eve/roles/clerk",
        "/users/bob/roles/clerk/",
        "/roles/clerk/permissions/delete",
        "/roles/clerk/excludes/clerk"
      })
  void unknownPathsAreNotEntries(String path) {
    assertThat(RbacSnapshot.isEntry(path)).isFalse();
  }
}
