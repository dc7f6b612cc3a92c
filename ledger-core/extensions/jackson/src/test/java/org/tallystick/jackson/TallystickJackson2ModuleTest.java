package org.tallystick.jackson;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import org.tallystick.contract.Contract;

class TallystickJackson2ModuleTest extends JacksonModuleContract {
    private record Adapter(JsonMapper mapper) implements Mapper {
        @Override
        public String write(Object value) throws Exception {
            return mapper.writeValueAsString(value);
        }

        @Override
        public <T> T read(String json, Class<T> type) throws Exception {
            return mapper.readValue(json, type);
        }
    }

    @Override
    Mapper withModule(Contract<?>... contracts) {
        return new Adapter(JsonMapper.builder()
                .addModule(new TallystickJackson2Module(contracts))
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
                        ObjectMapper.DefaultTyping.JAVA_LANG_OBJECT,
                        JsonTypeInfo.As.PROPERTY)
                .build());
    }

    @Override
    Class<? extends Throwable> invalidInput() {
        return MismatchedInputException.class;
    }
}
