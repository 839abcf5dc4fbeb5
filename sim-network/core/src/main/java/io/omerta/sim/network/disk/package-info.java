/** What a disk holds, and what a crash does to writes that were not flushed. Models use {@code Network.disks()}. */
@NullMarked
package io.omerta.sim.network.disk;

import org.jspecify.annotations.NullMarked;
