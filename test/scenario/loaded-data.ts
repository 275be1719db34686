/** The result of a load without its function, which no two loads share. */
export const loadedData = ({ withFacts: _, ...data }) => data;
