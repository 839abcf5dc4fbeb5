package io.omerta.protocol.language.check;

import io.omerta.protocol.language.tree.ProtocolFile;
import org.apiguardian.api.API;

/**
 * A file that another one imports, directly or not.
 *
 * @param path as imported, {@code shared/cabal}
 * @param file its tree
 */
@API(status = API.Status.STABLE)
public record ImportedFile(String path, ProtocolFile file) {}
