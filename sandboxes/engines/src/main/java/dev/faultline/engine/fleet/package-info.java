/// The fleet engine: the bookshop as a few service instances in zones, with the infrastructure that
/// connects them.
///
/// ## Design
///
/// `api` is what learners see, and `world` has the shared nodes. Every other package is one role,
/// which hands one part of the fleet to the learner and has its own messages files.
///
/// A fleet has four tiers, in this order. A role leaves out the tiers that it does not need.
///
/// | Tier | Names | Shared node |
/// | --- | --- | --- |
/// | clients | `c1` | `FleetClientNode` sends each call to its proxy |
/// | proxies | `p1` | `ProxyNode`, which a role extends: a gateway, a sidecar or a router |
/// | controllers | `cp1` | `ControlPlaneNode` pushes configuration. A registry is in this tier too |
/// | instances | `b1` | `ServiceInstanceNode` responds, fails, refuses or hangs on command |
///
/// The sizes of the first two tiers give the placement of a proxy: one for all clients is a gateway
/// or a central balancer, and one for each client is a sidecar. Without clients, the proxies are
/// named `app1` and take calls directly, as a library does. The nodes of each tier are assigned to
/// zones in turn, so a zone outage is a partition or a crash of `FleetTopology.nodesInZone`.
///
/// A role's node calls the strategy, records its decision with `FleetCluster.show`, and passes it
/// to the monitor. A monitor judges a node by what that node has received. Its properties are then
/// safety properties, hold for any subset of a plan, and have short counterexamples.
///
/// ## Not modelled
///
/// All links have the same delay, including the one to a sidecar. Instances have no queues and no
/// capacity limit: the engine `traffic` models load. A run has at most 64 nodes.
@NullMarked
package dev.faultline.engine.fleet;

import org.jspecify.annotations.NullMarked;
