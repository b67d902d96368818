/** The part of sherpa-onnx-node that Wardline uses. The package has no types. */
declare module 'sherpa-onnx-node' {
  interface OfflineStream {
    acceptWaveform(wave: { readonly sampleRate: number; readonly samples: Float32Array }): void;
  }

  interface OfflineRecognizer {
    createStream(): OfflineStream;
    /** Runs in libuv's thread pool. */
    decodeAsync(stream: OfflineStream): Promise<{ readonly text: string }>;
  }

  const sherpa: {
    readonly OfflineRecognizer: {
      createAsync(config: { readonly modelConfig: object }): Promise<OfflineRecognizer>;
    };
  };
  export default sherpa;
}
