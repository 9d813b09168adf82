<Error><Code>NoSuchKey</Code><Message>No such key.</Message></Error>
