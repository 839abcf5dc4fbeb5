package io.omerta.protocol.machine;

import org.apiguardian.api.API;

/** How the guards, actions and functions of a transaction are run. What comes of them is the same. */
@API(status = API.Status.STABLE)
public enum Execution {
    /** By walking their trees, without caching quorum sizes or the results of properties' functions. */
    INTERPRETED,

    /** With those caches. */
    ADAPTIVE
}
