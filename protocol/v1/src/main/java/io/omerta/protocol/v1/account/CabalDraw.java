package io.omerta.protocol.v1.account;

import io.omerta.protocol.account.ChainStates;
import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.machine.FunctionSpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.List;

/**
 * Finds whether the witnesses of a settlement were drawn, for those who had no part in it. A settlement names the block of
 * the provider's chain and the seed that the draw was made with; a quorum has signed both. Who has that chain repeats the
 * draw.
 *
 * <p>It shows that neither party, nor the witnesses, have replaced anybody. It does not show that the parties have not agreed
 * on a seed between themselves: each of them is protected from the other, nobody from both.
 */
public final class CabalDraw {
    /** What a chain says of a cabal. */
    public enum Finding {
        DRAWN,
        NOT_DRAWN,
        /** The chain is not that of the provider, or not known up to the block that decides. */
        UNKNOWN
    }

    private final ChainStates states;
    private final FunctionSpec order;
    private final int witnessesMin;
    private final Hasher hasher;
    private final Verifier verifier;

    /** @param settlement transaction 02 */
    public CabalDraw(TransactionSpec settlement, ChainTrust trust, Hasher hasher, Verifier verifier) {
        this.states = new ChainStates(trust, 1);
        this.order = settlement.function("WITNESS_ORDER");
        this.witnessesMin = (int) ((Value.Int) settlement.parameter("WITNESS_COUNT")).value();
        this.hasher = hasher;
        this.verifier = verifier;
    }

    /**
     * @param settlement a {@code Settlement}, as a quorum of its witnesses has signed it
     * @param chain of its provider, verified, from the first block on
     */
    public Finding judge(Struct settlement, List<Block> chain) {
        int decisive = chain.isEmpty() || !chain.get(0).owner().equals(value(settlement, "provider"))
                ? -1
                : indexOf((Hash) value(settlement, "provider_checkpoint"), chain);
        if (decisive < 0 || chain.get(0).height() > 0) {
            return Finding.UNKNOWN;
        }
        Value state = states.of(chain.subList(0, decisive + 1), (Hash) value(settlement, "provider_checkpoint"));
        ValueList drawn = (ValueList) order.call(
                List.of(value(settlement, "draw_seed"), state, value(settlement, "consumer")), hasher, verifier);
        List<Value> witnesses = ((ValueList) value(settlement, "witnesses")).elements();
        return witnesses.size() >= witnessesMin
                        && witnesses.size() <= drawn.size()
                        && drawn.elements().subList(0, witnesses.size()).equals(witnesses)
                ? Finding.DRAWN
                : Finding.NOT_DRAWN;
    }

    private int indexOf(Hash hash, List<Block> chain) {
        for (int i = 0; i < chain.size(); i++) {
            if (chain.get(i).header(hasher).hash(hasher).equals(hash)) {
                return i;
            }
        }
        return -1;
    }

    private static Value value(Struct of, String field) {
        return of.get(of.shape().indexOf(field));
    }
}
