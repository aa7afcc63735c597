package dev.faultline.custom.run;

import dev.faultline.api.Payload;
import dev.faultline.custom.api.NodeDisk;
import dev.faultline.sim.disk.SimulatedDisk;
import java.util.List;
import java.util.Optional;

/// The disk of a [HostedNode]. Built-in exercises get the simulated disk itself, which cannot be
/// cast to a [NodeDisk].
final class HostedNodeDisk implements NodeDisk {
  private final SimulatedDisk disk;

  HostedNodeDisk(SimulatedDisk disk) {
    this.disk = disk;
  }

  @Override
  public void put(String key, Payload value) {
    disk.put(key, value);
  }

  @Override
  public Optional<Payload> get(String key) {
    return disk.get(key);
  }

  @Override
  public void delete(String key) {
    disk.delete(key);
  }

  @Override
  public void append(Payload entry) {
    disk.append(entry);
  }

  @Override
  public List<Payload> log() {
    return disk.log();
  }

  @Override
  public void dropLogPrefix(int count) {
    disk.dropLogPrefix(count);
  }

  @Override
  public void truncateLog(int size) {
    disk.truncateLog(size);
  }

  @Override
  public void sync() {
    disk.sync();
  }

  @Override
  public long sizeBytes() {
    return disk.sizeBytes();
  }
}
