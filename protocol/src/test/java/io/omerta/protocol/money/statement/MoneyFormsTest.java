package io.omerta.protocol.money.statement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.protocol.language.model.ProtocolModel;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.TypeDescriptor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MoneyFormsTest {
    @Test
    void theStructsAreThoseOfTheTransactions() {
        Map<String, TypeDescriptor> declared = new LinkedHashMap<>();
        for (ShippedTransactions shipped : ShippedTransactions.values()) {
            ProtocolModel model = shipped.model();
            model.structs().forEach(struct -> declared.put(struct.name(), struct.descriptor()));
        }
        for (TypeDescriptor.StructOf form : List.of(
                MoneyForms.LOCK,
                MoneyForms.WITNESS_SIGNATURE,
                MoneyForms.SIGNED_LOCK,
                MoneyForms.RECEIPT,
                MoneyForms.AWAY,
                MoneyForms.MACHINE_COUNT,
                MoneyForms.METER_TOTAL,
                MoneyForms.METERED_RECEIPT,
                MoneyForms.CLOSING,
                MoneyForms.NEXT_LOCK)) {
            assertEquals(declared.get(form.notation()), form, form.notation());
        }
    }
}
