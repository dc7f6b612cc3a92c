package org.tallystick.jackson;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.tallystick.contract.Contract;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

class TallystickJackson3ModuleTest extends JacksonModuleContract {
    private record Adapter(JsonMapper mapper) implements Mapper {
        @Override
        public String write(Object value) {
            return mapper.writeValueAsString(value);
        }

        @Override
        public <T> T read(String json, Class<T> type) {
            return mapper.readValue(json, type);
        }
    }

    @Override
    Mapper withModule(Contract<?>... contracts) {
        return new Adapter(JsonMapper.builder()
                .addModule(new TallystickJackson3Module(contracts))
                .build());
    }

    @Override
    Mapper withoutModule() {
        return new Adapter(new JsonMapper());
    }

    @Override
    Mapper discoveringAndTyping() {
        return new Adapter(JsonMapper.builder()
                .findAndAddModules()
                .activateDefaultTyping(
                        BasicPolymorphicTypeValidator.builder()
                                .allowIfSubType("org.tallystick.")
                                .build(),
                        DefaultTyping.JAVA_LANG_OBJECT,
                        JsonTypeInfo.As.PROPERTY)
                .build());
    }

    @Override
    Class<? extends Throwable> invalidInput() {
        return MismatchedInputException.class;
    }
}
