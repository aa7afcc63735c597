package dev.faultline.custom.run;

import dev.faultline.api.Payload;
import dev.faultline.custom.api.NodeDisk;
import dev.faultline.sim.Measurement.Metric;
import dev.faultline.sim.disk.SimulatedDisk;
import java.util.List;
import java.util.Optional;

/// The disk of a [HostedNode]. Built-in exercises get the simulated disk itself, which cannot be
/// cast to a [NodeDisk].
final class HostedNodeDisk implements NodeDisk {
  private final SimulatedDisk disk;
  private final SpecBudgets budgets;
  private final int node;

  HostedNodeDisk(SimulatedDisk disk, SpecBudgets budgets, int node) {
    this.disk = disk;
    this.budgets = budgets;
    this.node = node;
  }

  @Override
  public void put(String key, Payload value) {
    disk.put(key, value);
    budgets.onWrite(node, 1 + key.length(), disk.newest().value());
  }

  @Override
  public Optional<Payload> get(String key) {
    return disk.get(key);
  }

  @Override
  public void delete(String key) {
    disk.delete(key);
    budgets.count(node, Metric.DISK_WRITES, 1);
  }

  @Override
  public void append(Payload entry) {
    disk.append(entry);
    budgets.onWrite(node, 0, disk.newest().value());
  }

  @Override
  public List<Payload> log() {
    return disk.log();
  }

  @Override
  public void dropLogPrefix(int count) {
    disk.dropLogPrefix(count);
    budgets.count(node, Metric.DISK_WRITES, 1);
  }

  @Override
  public void truncateLog(int size) {
    disk.truncateLog(size);
    budgets.count(node, Metric.DISK_WRITES, 1);
  }

  @Override
  public void sync() {
    disk.sync();
    budgets.count(node, Metric.SYNCS_PER_OPERATION, 1);
  }

  @Override
  public long sizeBytes() {
    return disk.sizeBytes();
  }
}
